apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gatewayclasses.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/2997
    gateway.networking.k8s.io/bundle-version: v1.4.0
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Cluster
  names: {kind: GatewayClass, listKind: GatewayClassList, plural: gatewayclasses, singular: gatewayclass, shortNames: [gc], categories: [gateway-api]}
  versions:
  - &class
    name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Controller, type: string, jsonPath: .spec.controllerName}
    - {name: Accepted, type: string, jsonPath: '.status.conditions[?(@.type=="Accepted")].status'}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    - {name: Description, type: string, jsonPath: .spec.description, priority: 1}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          apiVersion: {type: string}
          kind: {type: string}
          metadata: {type: object}
          spec:
            type: object
            required: [controllerName]
            properties:
              controllerName: {type: string, minLength: 1, maxLength: 253, description: The controller that manages Gateways of this class.}
              description: {type: string, maxLength: 64}
              parametersRef: {type: object, required: [group, kind, name], properties: {group: {type: string}, kind: {type: string}, name: {type: string}, namespace: {type: string}}}
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
            default:
              conditions:
              - {type: Accepted, status: Unknown, reason: Pending, message: Waiting for controller, lastTransitionTime: '1970-01-01T00:00:00Z'}
  - {<<: *class, name: v1beta1, storage: false}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gateways.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/2997
    gateway.networking.k8s.io/bundle-version: v1.4.0
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {kind: Gateway, listKind: GatewayList, plural: gateways, singular: gateway, shortNames: [gtw], categories: [gateway-api]}
  versions:
  - &gateway
    name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Class, type: string, jsonPath: .spec.gatewayClassName}
    - {name: Address, type: string, jsonPath: '.status.addresses[*].value'}
    - {name: Programmed, type: string, jsonPath: '.status.conditions[?(@.type=="Programmed")].status'}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          apiVersion: {type: string}
          kind: {type: string}
          metadata: {type: object}
          spec:
            type: object
            required: [gatewayClassName, listeners]
            properties:
              gatewayClassName: {type: string, minLength: 1, maxLength: 253, description: The GatewayClass whose controller serves this Gateway.}
              addresses: {type: array, maxItems: 16, items: {type: object, properties: {type: {type: string, default: IPAddress}, value: {type: string}}}}
              infrastructure: {type: object, x-kubernetes-preserve-unknown-fields: true}
              listeners:
                type: array
                minItems: 1
                maxItems: 64
                description: The ports of the Gateway, each for the hosts that it names.
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  required: [name, port, protocol]
                  properties:
                    name: {type: string, minLength: 1, maxLength: 253}
                    hostname: {type: string, minLength: 1, maxLength: 253}
                    port: {type: integer, format: int32, minimum: 1, maximum: 65535}
                    protocol: {type: string, minLength: 1, maxLength: 255}
                    tls:
                      type: object
                      properties:
                        mode: {type: string, enum: [Terminate, Passthrough], default: Terminate}
                        options: {type: object, additionalProperties: {type: string}}
                        certificateRefs:
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            required: [name]
                            properties: {group: {type: string, default: ''}, kind: {type: string, default: Secret}, name: {type: string, minLength: 1}, namespace: {type: string}}
                    allowedRoutes:
                      type: object
                      default: {namespaces: {from: Same}}
                      properties:
                        kinds: {type: array, items: {type: object, required: [kind], properties: {group: {type: string, default: gateway.networking.k8s.io}, kind: {type: string}}}}
                        namespaces:
                          type: object
                          default: {from: Same}
                          properties:
                            from: {type: string, enum: [All, Selector, Same], default: Same}
                            selector: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
            default:
              conditions:
              - {type: Accepted, status: Unknown, reason: Pending, message: Waiting for controller, lastTransitionTime: '1970-01-01T00:00:00Z'}
              - {type: Programmed, status: Unknown, reason: Pending, message: Waiting for controller, lastTransitionTime: '1970-01-01T00:00:00Z'}
  - {<<: *gateway, name: v1beta1, storage: false}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: httproutes.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/2997
    gateway.networking.k8s.io/bundle-version: v1.4.0
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {kind: HTTPRoute, listKind: HTTPRouteList, plural: httproutes, singular: httproute, categories: [gateway-api]}
  versions:
  - &route
    name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Hostnames, type: string, jsonPath: .spec.hostnames}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          apiVersion: {type: string}
          kind: {type: string}
          metadata: {type: object}
          spec:
            type: object
            properties:
              parentRefs:
                type: array
                maxItems: 32
                description: The Gateways that this route hangs on.
                items:
                  type: object
                  required: [name]
                  properties:
                    group: {type: string, default: gateway.networking.k8s.io}
                    kind: {type: string, default: Gateway}
                    name: {type: string, minLength: 1, maxLength: 253}
                    namespace: {type: string}
                    sectionName: {type: string}
                    port: {type: integer, format: int32, minimum: 1, maximum: 65535}
              hostnames: {type: array, maxItems: 16, items: {type: string, minLength: 1, maxLength: 253}, description: The hosts whose requests this route is for; all of the listener if empty.}
              rules:
                type: array
                minItems: 1
                maxItems: 16
                default: [{matches: [{path: {type: PathPrefix, value: /}}]}]
                items:
                  type: object
                  properties:
                    name: {type: string}
                    timeouts: {type: object, properties: {request: {type: string}, backendRequest: {type: string}}}
                    matches:
                      type: array
                      maxItems: 64
                      default: [{path: {type: PathPrefix, value: /}}]
                      items:
                        type: object
                        properties:
                          path: {type: object, default: {type: PathPrefix, value: /}, properties: {type: {type: string, enum: [Exact, PathPrefix, RegularExpression], default: PathPrefix}, value: {type: string, maxLength: 1024, default: /}}}
                          method: {type: string, enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH]}
                          headers: {type: array, maxItems: 16, items: &pair {type: object, required: [name, value], properties: {type: {type: string, enum: [Exact, RegularExpression], default: Exact}, name: {type: string, minLength: 1}, value: {type: string, minLength: 1}}}}
                          queryParams: {type: array, maxItems: 16, items: *pair}
                    filters: {type: array, maxItems: 16, items: {type: object, required: [type], x-kubernetes-preserve-unknown-fields: true, properties: {type: {type: string, enum: [RequestHeaderModifier, ResponseHeaderModifier, RequestMirror, RequestRedirect, URLRewrite, ExtensionRef]}}}}
                    backendRefs:
                      type: array
                      maxItems: 16
                      items:
                        type: object
                        required: [name]
                        properties:
                          group: {type: string, default: ''}
                          kind: {type: string, default: Service}
                          name: {type: string, minLength: 1, maxLength: 253}
                          namespace: {type: string}
                          port: {type: integer, format: int32, minimum: 1, maximum: 65535}
                          weight: {type: integer, format: int32, minimum: 0, maximum: 1000000, default: 1}
                          filters: {type: array, items: {type: object, x-kubernetes-preserve-unknown-fields: true}}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
  - {<<: *route, name: v1beta1, storage: false}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: referencegrants.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/2997
    gateway.networking.k8s.io/bundle-version: v1.4.0
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {kind: ReferenceGrant, listKind: ReferenceGrantList, plural: referencegrants, singular: referencegrant, shortNames: [refgrant], categories: [gateway-api]}
  versions:
  - name: v1beta1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          apiVersion: {type: string}
          kind: {type: string}
          metadata: {type: object}
          spec:
            type: object
            required: [from, to]
            properties:
              from:
                type: array
                minItems: 1
                maxItems: 16
                description: The kinds and namespaces that may refer to objects in this namespace.
                items: {type: object, required: [group, kind, namespace], properties: {group: {type: string}, kind: {type: string}, namespace: {type: string}}}
              to:
                type: array
                minItems: 1
                maxItems: 16
                description: The objects that they may refer to.
                items: {type: object, required: [group, kind], properties: {group: {type: string}, kind: {type: string}, name: {type: string}}}
