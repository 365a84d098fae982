name: what holds is allowed
policy: {validations: [{expression: object.spec.replicas <= 5}]}
request: {object: {spec: {replicas: 5}}}
want: {allowed: true}
---
name: what does not hold is denied with its expression
policy: {validations: [{expression: " object.spec.replicas <= 5 "}]}
request: {object: {spec: {replicas: 6}}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: failed expression: object.spec.replicas <= 5", reason: Invalid, code: 422}
---
name: message and reason of the first validation that fails
policy: {name: limits, validations: [{expression: "true"}, {expression: "1 > 2", message: " too many \n", reason: Forbidden}, {expression: "false", message: not said}]}
binding: {name: everywhere, validationActions: [Deny]}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'limits' with binding 'everywhere' denied request: too many", reason: Forbidden, code: 403}
---
name: reason unauthorized
policy: {validations: [{expression: "false", message: who are you, reason: Unauthorized}]}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: who are you", reason: Unauthorized, code: 401}
---
name: reason too large
policy: {validations: [{expression: "false", message: large, reason: RequestEntityTooLarge}]}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: large", reason: RequestEntityTooLarge, code: 413}
---
name: message expression
policy: {validations: [{expression: object.count > 9, message: static, messageExpression: "'n is ' + string(object.count)"}]}
request: {object: {count: 3}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: n is 3", reason: Invalid, code: 422}
---
name: message expression that fails falls back to the message
policy: {validations: [{expression: "false", message: static, messageExpression: "'n is ' + string(object.missing)"}]}
request: {object: {count: 3}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: static", reason: Invalid, code: 422}
---
name: message expression of several lines falls back to the expression
policy: {validations: [{expression: "false", messageExpression: "'a\\nb'"}]}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: failed expression: false", reason: Invalid, code: 422}
---
name: message expression that is blank falls back
policy: {validations: [{expression: "false", message: static, messageExpression: "'  '"}]}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: static", reason: Invalid, code: 422}
---
name: message expression over five KiB falls back
policy: {validations: [{expression: "false", message: static, messageExpression: "[1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20].map(x, object.long).join('')"}]}
request: {object: {long: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: static", reason: Invalid, code: 422}
---
name: error in an expression denies
policy: {validations: [{expression: object.a.b == 1, message: never said}]}
request: {object: {a: {}}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: expression 'object.a.b == 1' resulted in error: no such key: b", reason: Invalid, code: 422}
---
name: error is ignored when the failure policy says so
policy: {failurePolicy: Ignore, validations: [{expression: object.a.b == 1}]}
request: {object: {a: {}}}
want: {allowed: true, ignored: ["expression 'object.a.b == 1' resulted in error: no such key: b"]}
---
name: ignoring errors does not ignore denials
policy: {failurePolicy: Ignore, validations: [{expression: object.a.b == 1}, {expression: "false", message: "no"}]}
request: {object: {a: {}}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: no", reason: Invalid, code: 422, ignored: ["expression 'object.a.b == 1' resulted in error: no such key: b"]}
---
name: error follows the binding's actions
policy: {validations: [{expression: object.a.b == 1}]}
binding: {validationActions: [Warn]}
request: {object: {a: {}}}
want: {allowed: true, warnings: ["Validation failed for ValidatingAdmissionPolicy 'policy' with binding 'binding': expression 'object.a.b == 1' resulted in error: no such key: b"]}
---
name: expression that does not compile denies
policy: {validations: [{expression: object.}]}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: compilation error: compilation failed: ERROR: <input>:1:8: Syntax error: no viable alternative at input '.'\n | object.\n | .......^", reason: Invalid, code: 422}
---
name: expression that is no bool does not compile
policy: {validations: [{expression: object.a}]}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: compilation error: must evaluate to bool but got dyn", reason: Invalid, code: 422}
---
name: warn and audit
policy: {validations: [{expression: "true"}, {expression: "false", message: a < b & c}]}
binding: {validationActions: [Warn, Audit]}
want:
  allowed: true
  warnings: ["Validation failed for ValidatingAdmissionPolicy 'policy' with binding 'binding': a < b & c"]
  annotations: {validation.policy.admission.k8s.io/validation_failure: '[{"message":"a \u003c b \u0026 c","policy":"policy","binding":"binding","expressionIndex":1,"validationActions":["Warn","Audit"]}]'}
---
name: variables are lazy and typed, and read others
policy:
  variables:
  - {name: broken, expression: object.nowhere.to.be.found}
  - {name: images, expression: "object.spec.containers.map(c, string(c.image))"}
  - {name: first, expression: "variables.images[0]"}
  validations:
  - {expression: "variables.first.endsWith(':1')", messageExpression: "variables.first + ' of ' + string(size(variables.images))"}
request: {object: {spec: {containers: [{image: "a:2"}, {image: "b:1"}]}}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: a:2 of 2", reason: Invalid, code: 422}
---
name: variable that fails
policy:
  variables: [{name: broken, expression: object.nowhere}]
  validations: [{expression: variables.broken == 1}]
request: {object: {a: 1}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: expression 'variables.broken == 1' resulted in error: composited variable \"broken\" fails to evaluate: no such key: nowhere", reason: Invalid, code: 422}
---
name: variable that does not compile
policy:
  variables: [{name: broken, expression: nowhere}]
  validations: [{expression: variables.broken == 1}]
request: {object: {a: 1}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: expression 'variables.broken == 1' resulted in error: composited variable \"broken\" fails to compile: compilation failed: ERROR: <input>:1:1: undeclared reference to 'nowhere' (in container '')\n | nowhere\n | ^", reason: Invalid, code: 422}
---
name: variable of a wrong type is reported when compiled
policy:
  variables: [{name: text, expression: "'a'"}]
  validations: [{expression: variables.text > 1}]
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: compilation error: compilation failed: ERROR: <input>:1:16: found no matching overload for '_>_' applied to '(string, int)'\n | variables.text > 1\n | ...............^", reason: Invalid, code: 422}
---
name: variable is paid for once
policy:
  variables: [{name: count, expression: object.count}]
  validations: [{expression: variables.count > 1 && variables.count > 2 && variables.count > 3}]
request: {object: {count: 9}}
want: {allowed: true, cost: 11}
---
name: deletion sees the old object
policy: {validations: [{expression: object == null && oldObject.metadata.name == 'a', message: kept}]}
request: {operation: DELETE, oldObject: {metadata: {name: b}}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: kept", reason: Invalid, code: 422}
---
name: request and namespace
policy: {validations: [{expression: "request.operation == 'CREATE' && request.userInfo.username == 'jane' && 'devs' in request.userInfo.groups && request.kind.kind == 'Pod' && request.namespace == 'prod' && !has(request.subResource) && namespaceObject.metadata.labels.team == 'red'"}]}
request: {user: jane, groups: [devs], namespace: prod, object: {metadata: {name: a}}}
cluster: {namespaces: {prod: {team: red}}}
want: {allowed: true}
---
name: object without a namespace has no namespaceObject
policy: {validations: [{expression: namespaceObject == null}]}
want: {allowed: true}
---
name: match condition that is false skips
policy: {matchConditions: [{name: never, expression: "false"}, {name: broken, expression: object.no == 1}], validations: [{expression: "false"}]}
request: {object: {}}
want: {allowed: true}
---
name: match conditions that fail deny
policy: {matchConditions: [{name: one, expression: object.no == 1}, {name: two, expression: object.none == 1}], validations: [{expression: "true"}]}
request: {object: {}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: [expression 'object.no == 1' resulted in error: no such key: no, expression 'object.none == 1' resulted in error: no such key: none]", reason: Invalid, code: 422}
---
name: match conditions that fail are ignored when the failure policy says so
policy: {failurePolicy: Ignore, matchConditions: [{name: one, expression: object.no == 1}], validations: [{expression: "false"}]}
request: {object: {}}
want: {allowed: true, ignored: ["expression 'object.no == 1' resulted in error: no such key: no"]}
---
name: other resource is not matched
policy: {matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: ["*"], resources: [deployments]}]}, validations: [{expression: "false"}]}
want: {allowed: true}
---
name: other operation is not matched
policy: {matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE, DELETE], resources: [pods]}]}, validations: [{expression: "false"}]}
want: {allowed: true}
---
name: subresource is not matched by its resource
policy: {matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [pods, "*"]}]}, validations: [{expression: "false"}]}
request: {subresource: status}
want: {allowed: true}
---
name: subresource of every resource
policy: {matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: ["*/status"]}]}, validations: [{expression: "false", message: status}]}
request: {subresource: status}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: status", reason: Invalid, code: 422}
---
name: resource names
policy: {matchConstraints: {resourceRules: [{resourceNames: [b], apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [pods]}]}, validations: [{expression: "false"}]}
request: {object: {metadata: {name: a}}}
want: {allowed: true}
---
name: excluded
policy: {matchConstraints: {resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"]}], excludeResourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [pods]}]}, validations: [{expression: "false"}]}
want: {allowed: true}
---
name: scope namespaced leaves out objects without namespaces
policy: {matchConstraints: {resourceRules: [{scope: Namespaced, apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"]}]}, validations: [{expression: "false"}]}
request: {resource: nodes, kind: Node}
want: {allowed: true}
---
name: scope cluster leaves out objects in namespaces
policy: {matchConstraints: {resourceRules: [{scope: Cluster, apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"]}]}, validations: [{expression: "false"}]}
request: {namespace: a}
cluster: {namespaces: {a: {}}}
want: {allowed: true}
---
name: scope cluster has namespaces in it
policy: {matchConstraints: {resourceRules: [{scope: Cluster, apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"]}]}, validations: [{expression: "false", message: "no"}]}
request: {resource: namespaces, kind: Namespace, namespace: a, object: {metadata: {name: a}}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: no", reason: Invalid, code: 422}
---
name: namespace selector
policy: {matchConstraints: {namespaceSelector: {matchExpressions: [{key: env, operator: NotIn, values: [test]}]}, resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"]}]}, validations: [{expression: "false"}]}
request: {namespace: a}
cluster: {namespaces: {a: {env: test}}}
want: {allowed: true}
---
name: namespace selector never leaves out objects without namespaces
policy: {matchConstraints: {namespaceSelector: {matchLabels: {env: test}}, resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"]}]}, validations: [{expression: "false", message: matched}]}
request: {resource: nodes, kind: Node}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: matched", reason: Invalid, code: 422}
---
name: namespace selector sees the labels a namespace is to have
policy: {matchConstraints: {namespaceSelector: {matchLabels: {env: test}}, resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"]}]}, validations: [{expression: "false", message: matched}]}
request: {resource: namespaces, kind: Namespace, namespace: a, operation: UPDATE, object: {metadata: {name: a, labels: {env: test}}}}
cluster: {namespaces: {a: {}}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: matched", reason: Invalid, code: 422}
---
name: object selector sees the old object too
policy: {matchConstraints: {objectSelector: {matchExpressions: [{key: app, operator: Exists}]}, resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"]}]}, validations: [{expression: "false", message: matched}]}
request: {operation: UPDATE, object: {metadata: {name: a}}, oldObject: {metadata: {name: a, labels: {app: b}}}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: matched", reason: Invalid, code: 422}
---
name: object selector that selects neither
policy: {matchConstraints: {objectSelector: {matchExpressions: [{key: app, operator: DoesNotExist}]}, resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"]}]}, validations: [{expression: "false"}]}
request: {object: {metadata: {labels: {app: b}}}}
want: {allowed: true}
---
name: namespace that is not there is an error of configuration
policy: {matchConstraints: {namespaceSelector: {matchLabels: {a: b}}, resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"]}]}, validations: [{expression: "true"}]}
request: {namespace: gone}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' denied request: failed to configure policy: namespaces \"gone\" not found", reason: Invalid, code: 422}
---
name: equivalent resource is seen in the version of the rule
policy: {matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: ["*"], resources: [deployments]}]}, validations: [{expression: "false", messageExpression: "object.apiVersion + ' ' + request.kind.version + ' ' + request.requestKind.version + ' ' + request.resource.version"}]}
request: {group: apps, version: v1beta1, resource: deployments, kind: Deployment, object: {apiVersion: apps/v1beta1}}
cluster: {equivalents: [{group: apps, version: v1, resource: deployments, kind: Deployment}]}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: apps/v1 v1 v1beta1 v1", reason: Invalid, code: 422}
---
name: exact match leaves out equivalents
policy: {matchConstraints: {matchPolicy: Exact, resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: ["*"], resources: [deployments]}]}, validations: [{expression: "false"}]}
request: {group: apps, version: v1beta1, resource: deployments, kind: Deployment}
cluster: {equivalents: [{group: apps, version: v1, resource: deployments, kind: Deployment}]}
want: {allowed: true}
---
name: policies are never about policies
policy: {validations: [{expression: "false"}]}
request: {group: admissionregistration.k8s.io, resource: validatingadmissionpolicies, kind: ValidatingAdmissionPolicy}
want: {allowed: true}
---
name: binding narrows
policy: {validations: [{expression: "false", message: "no"}]}
binding:
- {name: elsewhere, validationActions: [Deny], matchResources: {namespaceSelector: {matchLabels: {env: test}}}}
- {name: here, validationActions: [Warn], matchResources: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}}
request: {namespace: a}
cluster: {namespaces: {a: {env: prod}}}
want: {allowed: true, warnings: ["Validation failed for ValidatingAdmissionPolicy 'policy' with binding 'here': no"]}
---
name: param by name in the namespace of the request
policy: {paramKind: {apiVersion: v1, kind: ConfigMap}, validations: [{expression: object.count <= int(params.data.max), messageExpression: "'at most ' + params.data.max"}]}
binding: {validationActions: [Deny], paramRef: {name: limits, parameterNotFoundAction: Deny}}
request: {namespace: a, object: {count: 3}}
cluster: {namespaces: {a: {}}, params: [{kind: ConfigMap, metadata: {name: limits, namespace: a}, data: {max: "2"}}]}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: at most 2", reason: Invalid, code: 422}
---
name: param that is not there denies
policy: {paramKind: {apiVersion: v1, kind: ConfigMap}, validations: [{expression: "true"}]}
binding: {validationActions: [Deny], paramRef: {name: limits, namespace: other, parameterNotFoundAction: Deny}}
request: {namespace: a}
cluster: {namespaces: {a: {}}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction", reason: Invalid, code: 422}
---
name: param that is not there is allowed
policy: {paramKind: {apiVersion: v1, kind: ConfigMap}, validations: [{expression: "false"}]}
binding: {validationActions: [Deny], paramRef: {name: limits, namespace: other, parameterNotFoundAction: Allow}}
request: {namespace: a}
cluster: {namespaces: {a: {}}}
want: {allowed: true}
---
name: params by selector are evaluated one after the other
policy: {paramKind: {apiVersion: x/v1, kind: Limit}, validations: [{expression: object.count <= params.max, messageExpression: string(params.metadata.name)}], auditAnnotations: [{key: max, valueExpression: string(params.max)}]}
binding: {validationActions: [Warn], paramRef: {selector: {matchLabels: {on: "yes"}}, parameterNotFoundAction: Deny}}
request: {object: {count: 3}}
cluster: {params: [{kind: Limit, metadata: {name: a, labels: {on: "yes"}}, max: 1}, {kind: Limit, metadata: {name: b}, max: 1}, {kind: Limit, metadata: {name: c, labels: {on: "yes"}}, max: 2}]}
want:
  allowed: true
  warnings: ["Validation failed for ValidatingAdmissionPolicy 'policy' with binding 'binding': a", "Validation failed for ValidatingAdmissionPolicy 'policy' with binding 'binding': c"]
  annotations: {policy/max: "1, 2"}
---
name: namespaced param of a request without a namespace
policy: {paramKind: {apiVersion: v1, kind: ConfigMap}, validations: [{expression: "true"}]}
binding: {validationActions: [Deny], paramRef: {name: limits, parameterNotFoundAction: Allow}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: failed to configure binding: cannot use namespaced paramRef in policy binding that matches cluster-scoped resources", reason: Invalid, code: 422}
---
name: param of an unknown kind
policy: {paramKind: {apiVersion: y/v1, kind: Other}, validations: [{expression: "true"}]}
binding: {validationActions: [Deny], paramRef: {name: limits, parameterNotFoundAction: Allow}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: failed to configure binding: paramKind kind `&ParamKind{APIVersion:y/v1,Kind:Other,}` not known", reason: Invalid, code: 422}
---
name: binding without a param ref sees null
policy: {paramKind: {apiVersion: v1, kind: ConfigMap}, validations: [{expression: params == null}]}
want: {allowed: true}
---
name: audit annotations
policy:
  validations: [{expression: "true"}]
  auditAnnotations: [{key: name, valueExpression: "' ' + object.metadata.name"}, {key: none, valueExpression: "null"}, {key: blank, valueExpression: "' '"}]
request: {object: {metadata: {name: a}}}
want: {allowed: true, annotations: {policy/name: a}}
---
name: audit annotation that fails denies
policy: {validations: [{expression: "true"}], auditAnnotations: [{key: name, valueExpression: string(object.metadata.name)}]}
binding: {validationActions: [Warn]}
request: {object: {}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: expression 'string(object.metadata.name)' resulted in error: no such key: metadata", reason: Invalid, code: 422}
---
name: audit annotation of another type does not compile
policy: {validations: [{expression: "true"}], auditAnnotations: [{key: name, valueExpression: "1"}]}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: compilation error: must evaluate to one of [string null_type] but got int", reason: Invalid, code: 422}
---
name: authorizer
policy: {validations: [{expression: "authorizer.group('').resource('pods').namespace('a').name('x').check('delete').allowed() && authorizer.requestResource.check('get').allowed()", message: may not}]}
request: {namespace: a, name: z}
cluster: {namespaces: {a: {}}, may: [delete pods a/x]}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: may not", reason: Invalid, code: 422}
---
name: message expression has no authorizer
policy: {validations: [{expression: "false", message: static, messageExpression: "string(authorizer.requestResource.check('get').allowed())"}]}
cluster: {may: []}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: static", reason: Invalid, code: 422}
---
name: expression over its cost limit
policy: {validations: [{expression: "object.l.all(a, object.l.all(b, object.l.all(c, object.l.all(d, object.l.all(e, object.l.all(f, true))))))"}]}
request: {object: {l: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]}}
want: {allowed: false, says: "ValidatingAdmissionPolicy 'policy' with binding 'binding' denied request: expression 'object.l.all(a, object.l.all(b, object.l.all(c, object.l.all(d, object.l.all(e, object.l.all(f, true))))))' resulted in error: operation cancelled: actual cost limit exceeded", reason: Invalid, code: 422}
