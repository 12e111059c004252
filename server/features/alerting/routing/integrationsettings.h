#pragma once

#include "base/json.h"
#include "features/alerting/integrationtypes/integrationtypes.h"
#include "features/alerting/routing/notificationconfig.h"

namespace mdash {

using SettingPairs = std::vector<std::pair<std::string, std::string>>;

/// Reads an object, lines of `name: value`, or Opsgenie's list of responders.
[[nodiscard]] SettingPairs settingPairsIn(const JsonValue &value);
[[nodiscard]] bool hasCredentialPair(const SettingPairs &pairs);

/// Reads the settings of an integration in any format that forms and files use: numbers and booleans also as strings, and `a.b` as one name
/// or nested. Unset settings have the default of the integration type.
class IntegrationSettings
{
public:
    explicit IntegrationSettings(const Integration &integration);

    /// Has no options if the type is unknown.
    [[nodiscard]] const IntegrationType &type() const { return *m_type; }
    [[nodiscard]] JsonValue value(std::string_view name) const;
    [[nodiscard]] bool isSet(std::string_view name) const { return !given(name).empty(); }
    /// Also true for a secret that has not been decrypted.
    [[nodiscard]] bool isPresent(std::string_view name) const { return findSecret(name) || isSet(name); }
    /// The result of one of the type's functions, or the default value if the type lacks it.
    template<class T>
    [[nodiscard]] T ask(IntegrationType::OfSettings<T> IntegrationType::*function) const
    {
        return m_type->*function ? (m_type->*function)(*this) : T();
    }
    /// Whether the text of that setting is left out if it is blank or renders as nothing. Otherwise the default replaces it.
    [[nodiscard]] bool mayBeEmpty(std::string_view name) const;
    /// For a type with incidents. A type without the option `incidentKey` always does.
    [[nodiscard]] bool usesAlertmanagerIncidentKey() const;
    /// For a setting of the kind TemplateJson. Fails with InvalidInput unless it is a list or an object.
    [[nodiscard]] Result<JsonDocument> structure(std::string_view name) const;
    /// Also reads secrets. Trims white space, and returns a choice in its canonical spelling.
    [[nodiscard]] std::string text(std::string_view name) const;
    /// The exact bytes, untrimmed.
    [[nodiscard]] Secret secret(std::string_view name) const;
    [[nodiscard]] bool isOn(std::string_view name) const;
    [[nodiscard]] qint64 number(std::string_view name) const;
    /// The configured pairs, and the default pairs that they do not override.
    [[nodiscard]] SettingPairs pairs(std::string_view name) const;
    /// Whether requests carry a secret, or a credential in their URL or headers.
    [[nodiscard]] bool hasCredentials() const;
    /// Removes secrets and credentials from @p text, because receivers echo them in errors. @p expandedUrl is the result of a URL template.
    [[nodiscard]] QString withoutSecrets(QString text, const std::string &expandedUrl = {}) const;

private:
    [[nodiscard]] const Secret *findSecret(std::string_view name) const;
    [[nodiscard]] std::string given(std::string_view name) const;

    const IntegrationType *m_type;
    Result<JsonDocument> m_document;
    std::map<std::string, Secret> m_secrets;
};

/// Splits at commas, trims the parts and drops empty ones.
[[nodiscard]] std::vector<std::string> commaSeparated(std::string_view text);
[[nodiscard]] bool hasTemplate(std::string_view text);
[[nodiscard]] bool isHttpUrl(std::string_view text);

} // namespace mdash
