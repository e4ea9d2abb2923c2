throw new RangeError("failed while loading");
