#!/usr/bin/env python3
"""Writes src/Local/LocalCloud/Http/ec2-requests.txt: which parameters the actions of EC2 take that Daytwo uses.

    pip install --no-deps --target /tmp/aws botocore
    eng/ec2-requests.py <(zcat /tmp/aws/botocore/data/ec2/2016-11-15/service-2.json.gz) > src/Local/LocalCloud/Http/ec2-requests.txt

A line for each parameter, as the query has it: its path, its type, "!" when it is required, and its values when there are few.
"""
import json
import sys

ACTIONS = [
    "AuthorizeSecurityGroupIngress", "CreateSecurityGroup", "CreateTags", "DeleteSecurityGroup", "DescribeImages", "DescribeInstances",
    "DescribeInstanceTypeOfferings", "DescribeNetworkInterfaces", "DescribeSecurityGroups", "DescribeSpotPriceHistory", "DescribeSubnets", "GetConsoleOutput",
    "ModifyInstanceAttribute", "RevokeSecurityGroupIngress", "RunInstances", "TerminateInstances",
    "CreateRoute", "DeleteRoute", "DescribeRouteTables", "RebootInstances",
]
MOST_VALUES = 20

service = json.load(open(sys.argv[1]))
shapes = service["shapes"]


def name_of(member, default):
    name = member.get("queryName") or member.get("locationName") or default
    return name if "queryName" in member else name[0].upper() + name[1:]


def write(action, path, shape, required, above):
    kind = shape["type"]
    if kind == "structure":
        if path:
            print(action, path, "structure" + ("!" if required else ""))
        for default, member in shape["members"].items():
            if member["shape"] not in above:
                name = name_of(member, default)
                write(
                    action, f"{path}.{name}" if path else name, shapes[member["shape"]], default in shape.get("required", []),
                    above + [member["shape"]])
    elif kind == "list":
        print(action, path, "list" + ("!" if required else ""))
        write(action, path + ".N", shapes[shape["member"]["shape"]], False, above)
    else:
        values = shape.get("enum", [])
        print(action, path, kind + ("!" if required else ""), *(["|".join(values)] if 0 < len(values) <= MOST_VALUES else []))


print("# Parameters of EC2's requests, from the service model in botocore, which is")
print("# Copyright Amazon.com, Inc. or its affiliates, licensed under the Apache License 2.0. Written by eng/ec2-requests.py.")
for action in ACTIONS:
    write(action, "", shapes[service["operations"][action]["input"]["shape"]], False, [])
