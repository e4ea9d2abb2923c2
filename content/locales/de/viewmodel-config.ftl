### Configuration, storage and RBAC diagrams: texts that the worker sends.
