### Network diagrams: texts that the worker sends.
