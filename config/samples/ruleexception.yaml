# One batch job may keep its image until its team has a release. The operator ends it at expiresAt.
# The API accepts only a date within the next 366 days, so set your own. This makes it last 30 days:
#   sed "s/^  expiresAt:.*/  expiresAt: $(date -u -d '30 days' +%FT%TZ)/" ruleexception.yaml | kubectl apply -f -
apiVersion: daytwo.dev/v1alpha1
kind: RuleException
metadata:
  name: nightly-report
spec:
  rules: [fixed-tags]
  match:
    namespaces: [reports]
    names: [nightly-report-*]
  owner: reports@example.com
  reason: The vendor publishes latest only; a tagged release is announced.
  expiresAt: "2027-12-01T00:00:00Z"
