//! Checks the diagram against the outcome of each decision, and its handles.
