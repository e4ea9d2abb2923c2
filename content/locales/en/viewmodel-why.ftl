### The inspector's Why? explanations.
