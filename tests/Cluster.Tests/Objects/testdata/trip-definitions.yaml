# Custom kinds: one with a status subresource, one whose status is plain data, and one with the name of a built-in kind.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: databases.shop.example.com}
spec:
  group: shop.example.com
  scope: Namespaced
  names: {plural: databases, kind: Database}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              engine: {type: string, enum: [small, large], default: small}
              login: {type: string}
              size: {x-kubernetes-int-or-string: true}
              ratio: {type: number}
              options: {type: object, additionalProperties: {type: string}}
              users:
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items: {type: object, required: [name], properties: {name: {type: string}, admin: {type: boolean}}}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: jobs.shop.example.com}
spec:
  group: shop.example.com
  scope: Namespaced
  names: {plural: jobs, kind: Job}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, properties: {selector: {type: string}, sum: {type: integer, format: int64}, paid: {type: boolean}}}
          status: {type: object, properties: {phase: {type: string}, notes: {type: array, items: {type: string}}}}
