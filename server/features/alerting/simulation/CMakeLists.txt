# Simulates an outage: which node would own which alert rules if some nodes were down.
mdash_add_feature(ROUTES outagesimulation.cpp simulationfeature.cpp)
