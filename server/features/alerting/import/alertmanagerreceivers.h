#pragma once

#include "features/alerting/import/importedalerting.h"

namespace mdash {

/// Makes integrations of what the receivers of one alertmanager.yml have, and notes the settings that have no place in them.
class AlertmanagerReceivers
{
public:
    AlertmanagerReceivers(const ImportReading &reading, const YamlValue &global);
    /// @p config is an element of a receiver's list @p member, such as slack_configs.
    [[nodiscard]] Result<IntegrationDraft> read(const QString &member, const YamlValue &config) const;

private:
    const ImportReading &m_reading;
    std::map<QString, YamlValue> m_global; // by path
};

/// Sets `matchRe` of the integrations that send Alertmanager's group key: a stored policy does not say how its matchers were written.
void noteMatchRe(const ImportReading &reading, const YamlValue &tree);

/// When all files are read: a setting that a receiver leaves open calls the template `slack.default.text`, or its like, if they define it.
void useRedefinedDefaults(ImportedAlerting &all);

} // namespace mdash
