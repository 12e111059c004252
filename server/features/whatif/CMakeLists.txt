# Asked before it happens: what follows if nodes are down, and whether each node reaches a receiver.
mdash_add_feature(ROUTES outagesimulation.cpp whatiffeature.cpp whatifroutes.cpp)
