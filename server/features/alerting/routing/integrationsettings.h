#pragma once

#include "base/json.h"
#include "features/alerting/routing/integrationtypes.h"
#include "features/alerting/routing/notificationconfig.h"

namespace mdash {

using SettingPairs = std::vector<std::pair<std::string, std::string>>;

/// The settings of an integration in whatever spelling forms and files have them: numbers and switches also as text, `a.b` as one name
/// or nested. What is not set has the default of its type.
class IntegrationSettings
{
public:
    explicit IntegrationSettings(const Integration &integration);

    /// Without options if the type is unknown.
    [[nodiscard]] const IntegrationType &type() const { return *m_type; }
    [[nodiscard]] JsonValue value(std::string_view name) const;
    [[nodiscard]] bool isSet(std::string_view name) const { return !given(name).empty(); }
    /// Also of a secret. Without white space around it; a choice as its type spells it.
    [[nodiscard]] std::string text(std::string_view name) const;
    /// Byte for byte.
    [[nodiscard]] Secret secret(std::string_view name) const;
    [[nodiscard]] bool isOn(std::string_view name) const;
    [[nodiscard]] qint64 number(std::string_view name) const;
    /// The default ones, unless one of their name is set, and those that are set.
    [[nodiscard]] SettingPairs pairs(std::string_view name) const;
    /// @p text without any of the secrets: receivers repeat them in their errors.
    [[nodiscard]] QString withoutSecrets(QString text) const;

private:
    [[nodiscard]] std::string given(std::string_view name) const;

    const IntegrationType *m_type;
    Result<JsonDocument> m_document;
    std::map<std::string, Secret> m_secrets;
};

/// Whether each setting has a value of its kind. Fails with InvalidInput that names it, and the line of a template.
[[nodiscard]] Result<void> checkSettingValues(const IntegrationSettings &settings);
[[nodiscard]] bool isWebAddress(std::string_view text);

} // namespace mdash
