#pragma once

namespace mdash {

class EventBus;
class OwnFindings;

/// Raises or clears the warnings that this node sees changes late.
void reportEventBusWarnings(const EventBus &bus, OwnFindings &warnings);

} // namespace mdash
