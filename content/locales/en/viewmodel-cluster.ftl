### The cluster diagram, the grid, statuses and announcements.
