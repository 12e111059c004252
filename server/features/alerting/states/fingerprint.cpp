#include "features/alerting/states/fingerprint.h"

#include "frames/alertvalues.h"

namespace mdash {

std::string alertmanagerFingerprint(const Labels &labels)
{
    constexpr quint64 prime = 1'099'511'628'211ULL;
    quint64 hash = 14'695'981'039'346'656'037ULL;
    for (const auto &[name, value] : labels) {
        for (const char byte : name + '\xff' + value + '\xff')
            hash = (hash ^ static_cast<unsigned char>(byte)) * prime;
    }
    return QByteArray::number(hash, 16).rightJustified(16, '0').toStdString();
}

bool hasPrometheusIdentity(const AlertInstance &instance)
{
    return !instance.labels.contains("grafana_folder") && readAlertValues(instance.value).contains(prometheusMathRefId);
}

std::string fingerprintOf(const AlertInstance &instance)
{
    return hasPrometheusIdentity(instance) ? alertmanagerFingerprint(withoutInternal(instance.labels)) : instance.labelsHash;
}

} // namespace mdash
