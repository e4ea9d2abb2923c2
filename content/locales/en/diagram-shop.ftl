### Labels of the Shop diagram. Space is tight: keep translations about as short as the English.

shop-label-customers = Customers
shop-label-served = { $count } served
shop-label-turned-away = { $count } turned away
shop-label-keep = Keep
shop-label-unplug = Unplug
shop-label-plug = Plug in
shop-label-unplugged = Unplugged
shop-label-start = Start a copy
shop-label-cpu = { $percent }% of CPU requested
shop-label-cpu-short = { $percent }% CPU
shop-label-lost = Lost with its node
shop-label-lost-short = Lost
shop-label-ready-failing = Ready, but failing
shop-label-failing = Failing
shop-label-ready-slow = Ready, but too slow
shop-label-slow = Too slow
shop-label-ready-refusing = Ready, but refusing
shop-label-refusing = Refusing
shop-label-waiting = Waiting for a node
shop-label-volume = Volume
shop-label-empty-file = empty
shop-label-api-server = API server
shop-label-api-server-job = Takes your commands
shop-label-controllers = Controller manager
shop-label-controllers-job = Does the routine work
shop-label-scheduler = Scheduler
shop-label-scheduler-job = Picks each Pod's node

## The plain words that replace Kubernetes' terms.

shop-label-only-computer = computer
shop-label-computer = computer { $number }
shop-label-address = One address
shop-label-copies = Copies of
shop-label-disk = Disk
shop-label-open = Open
shop-label-pending = Waiting
shop-label-closing = Closing
shop-label-closed = Closed
shop-label-waiting-plain = Needs a computer
