### Workload diagrams: texts that the worker sends.
