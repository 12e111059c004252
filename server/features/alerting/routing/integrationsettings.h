#pragma once

#include "base/json.h"
#include "features/alerting/routing/integrationtypes.h"
#include "features/alerting/routing/notificationconfig.h"

namespace mdash {

using SettingPairs = std::vector<std::pair<std::string, std::string>>;

/// Of an object, of lines of `name: value`, or of Opsgenie's list of responders.
[[nodiscard]] SettingPairs settingPairsIn(const JsonValue &value);
[[nodiscard]] bool hasCredentialPair(const SettingPairs &pairs);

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
    /// For a switch whose default has changed: on for an integration that release 2 stored if @p wasOn, and the opposite for a newer one.
    [[nodiscard]] bool isOnUnlessSet(std::string_view name, bool wasOn) const;
    /// Whether requests carry a secret, or a credential in their URL or headers.
    [[nodiscard]] bool hasCredentials() const;
    /// @p text without secrets and credentials: receivers repeat them in their errors. @p expandedUrl is what a URL template gave.
    [[nodiscard]] QString withoutSecrets(QString text, const std::string &expandedUrl = {}) const;

private:
    [[nodiscard]] std::string given(std::string_view name) const;

    const IntegrationType *m_type;
    Result<JsonDocument> m_document;
    std::map<std::string, Secret> m_secrets;
    IntegrationOrigin m_origin;
};

/// A webhook with this URL sends nothing.
inline constexpr std::string_view noopUrl = "grafana://noop";

[[nodiscard]] bool hasTemplate(std::string_view text);
[[nodiscard]] bool isWebAddress(std::string_view text);

} // namespace mdash
