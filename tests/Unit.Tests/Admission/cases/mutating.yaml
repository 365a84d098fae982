name: json patch
policy: {mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/spec/nodeName', value: 'n1'}]"}}]}
request: {object: {kind: Pod, spec: {count: 9223372036854775807, ratio: 0.5}}}
want: {object: {kind: Pod, spec: {count: 9223372036854775807, ratio: 0.5, nodeName: n1}, defaulted: true}}
---
name: json patch with an escaped key and a computed value
policy: {mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/metadata/labels/' + jsonpatch.escapeKey('a.b/c~d'), value: {'size': dyn(size(object.metadata.labels)), 'list': dyn([dyn(1), dyn(2.5), dyn('x'), dyn(true)])}}]"}}]}
request: {object: {metadata: {labels: {x: z}}}}
want: {object: {metadata: {labels: {x: z, "a.b/c~d": {size: 1, list: [1, 2.5, x, true]}}}, defaulted: true}}
---
name: json patch whose test does not hold changes nothing
policy: {mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'test', path: '/a', value: 2}, JSONPatch{op: 'remove', path: '/a'}]"}}]}
request: {object: {a: 1}}
want: {object: null}
---
name: json patch that does not fit
policy: {mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/a/b', value: 2}]"}}]}
request: {object: {c: 1}}
want: {says: "policy 'policy' with binding 'binding' denied request: JSON Patch: add operation does not apply: doc is missing path: \"/a/b\": missing value"}
---
name: json patch that does not fit is ignored when the failure policy says so
policy: {failurePolicy: Ignore, mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'remove', path: '/b'}]"}}]}
request: {object: {c: 1}}
want: {object: null, ignored: "policy 'policy' with binding 'binding' denied request: JSON Patch: error in remove for path: '/b': Unable to remove nonexistent key: b: missing value"}
---
name: json patch that the types refuse ends the request
policy: {failurePolicy: Ignore, mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/unknown', value: 2}]"}}]}
request: {object: {c: 1}}
want: {fatal: "Internal error occurred: strict decoding error: unknown field \"unknown\""}
---
name: json patch of another type does not compile
policy: {mutations: [{patchType: JSONPatch, jsonPatch: {expression: "Object{}"}}]}
request: {object: {c: 1}}
want: {says: "policy 'policy' with binding 'binding' denied request: must evaluate to list(JSONPatch) but got Object"}
---
name: apply configuration
policy: {variables: [{name: sum, expression: "string(object.spec.a + 1)"}], mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{metadata: Object.metadata{labels: {'a/b': variables.sum}}, spec: Object.spec{b: 2, ?c: optional.none()}}"}}]}
request: {object: {apiVersion: v1, kind: Pod, metadata: {name: x}, spec: {a: 1}}}
want: {object: {apiVersion: v1, kind: Pod, metadata: {name: x, labels: {a/b: "2"}}, spec: {a: 1, b: 2}, defaulted: true}}
---
name: apply configuration of an atomic field
policy: {mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{atomic: [1]}"}}]}
request: {object: {kind: Pod}}
want: {says: "policy 'policy' with binding 'binding' denied request: error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: .atomic"}
---
name: apply configuration with initializers of other fields
policy: {mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.wrong{template: Object.spec.template{}}}"}}]}
request: {object: {kind: Pod}}
want: {says: "policy 'policy' with binding 'binding' denied request: type mismatch: unexpected type name \"Object.wrong\", expected \"Object.spec\", which matches field name path from root Object type"}
---
name: mutations see each other
policy:
- name: first
  mutations:
  - {patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/a', value: 1}]"}}
  - {patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/b', value: object.a + 1}]"}}
- {name: second, mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/c', value: object.b + 1}]"}}]}
request: {object: {}}
want: {object: {a: 1, b: 2, c: 3, defaulted: true}}
---
name: earlier policy runs again after a later one
policy:
- {name: count, reinvocationPolicy: IfNeeded, mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/count', value: size(object.list)}]"}}]}
- {name: grow, matchConditions: [{name: once, expression: size(object.list) < 3}], mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/list/-', value: 'x'}]"}}]}
request: {object: {list: [a]}}
want: {object: {list: [a, x], count: 2, defaulted: true}, passes: 2}
---
name: policy that does not ask for it runs once
policy:
- {name: count, mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/count', value: size(object.list)}]"}}]}
- {name: grow, mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/list/-', value: 'x'}]"}}]}
request: {object: {list: [a]}}
want: {object: {list: [a, x], count: 1, defaulted: true}, passes: 1}
---
name: deletion is never changed
policy: {mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/a', value: 1}]"}}]}
request: {operation: DELETE, oldObject: {a: 1}}
want: {object: null}
---
name: match condition that fails
policy: {matchConditions: [{name: broken, expression: object.no == 1}], mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[]"}}]}
request: {object: {}}
want: {says: "policy 'policy' with binding 'binding' denied request: expression 'object.no == 1' resulted in error: no such key: no"}
