#pragma once

#include "features/alerting/states/alertinstance.h"

namespace mdash {

/// FNV-1a of the sorted names and values, as in Prometheus and Alertmanager.
[[nodiscard]] std::string alertmanagerFingerprint(const Labels &labels);

/// Whether a Prometheus rule created the alert with exactly Prometheus's labels. Such an alert is identified by its labels alone.
[[nodiscard]] bool hasPrometheusIdentity(const AlertInstance &instance);

/// The fingerprint in notifications and in the Alertmanager API.
[[nodiscard]] std::string fingerprintOf(const AlertInstance &instance);

} // namespace mdash
