#pragma once

#include "features/alerting/import/importedalerting.h"

namespace mdash {

/// Converts the receivers of one alertmanager.yml to integrations, and reports the settings that have no equivalent.
class AlertmanagerReceivers
{
public:
    AlertmanagerReceivers(const ImportReader &reader, const YamlValue &global);
    /// @p config is an element of a receiver's list @p member, such as slack_configs.
    [[nodiscard]] Result<IntegrationDraft> read(const QString &member, const YamlValue &config) const;

private:
    void reportUnusedGlobals(const QString &member, const QStringList &used) const;

    const ImportReader &m_reader;
    std::map<QString, YamlValue> m_global; // by path
    mutable std::set<QString> m_reportedGlobals;
};

/// Sets `matchRe` on the integrations that send Alertmanager's group key, because a stored policy does not record how its matchers were
/// written.
void recordMatchRe(const ImportReader &reader, const YamlValue &tree);

/// Call after all files are read. An unset receiver setting then calls its default template, such as `slack.default.text`, if the files
/// redefine it.
void useRedefinedDefaults(ImportedAlerting &all);

} // namespace mdash
