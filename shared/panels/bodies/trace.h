#pragma once

#include "panels/bodies/parts.h"

namespace mdash::view {

/// One instance of a service.
struct TraceService
{
    std::string name;
    Colour colour;
    std::string tags; // JSON: a list of `key` and `value`
    friend bool operator==(const TraceService &, const TraceService &) = default;
};

struct TraceSpan
{
    std::string id, name;
    std::size_t service = 0, depth = 0;
    double start = 0, duration = 0; // ms; from the start of the trace
    bool isError = false;
    std::string defect{}; // missingParent, cycle, repeatedId, beforeParent or empty
    CheckedVector<double> critical{}; // start and end of each part of it on the critical path
    std::string details{}; // JSON: an object of the frame's other fields
    friend bool operator==(const TraceSpan &, const TraceSpan &) = default;
};

struct Trace
{
    std::string id;
    std::string sourceUid; // empty if the viewer may not follow links to Explore
    double start = 0, duration = 0; // ms
    CheckedVector<TraceService> services;
    CheckedVector<TraceSpan> spans; // each is followed by its descendants
    friend bool operator==(const Trace &, const Trace &) = default;
};

} // namespace mdash::view
