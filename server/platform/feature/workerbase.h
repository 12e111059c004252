#pragma once

#include "platform/feature/nodebase.h"
#include "platform/storage/database.h"

namespace mdash {

/// The services that a worker provides to its features' parts. Lives on the worker's thread, like the parts.
struct WorkerBase
{
    NodeBase &node;
    Database &database;
    Worker &worker;
};

} // namespace mdash
