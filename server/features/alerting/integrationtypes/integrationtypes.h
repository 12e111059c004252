#pragma once

#include "base/error.h"

#include <QMap>

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace mdash {

class IntegrationSettings;
class OutgoingNotification;
struct EgressRequest;
struct SendOutcome;
struct ServiceResponse;

/// One setting of an integration type. The name `a.b` means the field b of the setting a.
struct IntegrationOption
{
    enum class Kind {
        Text,
        Lines,
        Url,
        UrlTemplate, // expanded at each attempt, because it may contain secrets
        Number,
        Duration,
        Switch,
        Choice,
        Pairs, // an object, or lines of `name: value`
        Template,
        LongTemplate,
        TemplatePairs,
        TemplateJson, // a list or object whose strings are templates; also as JSON text
    };

    std::string name;
    Kind kind = Kind::Text;
    UserText label;
    std::string_view standard; // the default value
    UserText description;
    /// Separated by spaces: the values of a Choice or Template, the members of numbered TemplatePairs or of the objects in a
    /// TemplateJson, or a special value of a URL. `https://` means that a URL may lack its scheme.
    std::string_view words;

    // Set by requiredOption(), secretOption() and omissibleOption():
    bool isRequired = false;
    bool isSecret = false;
    bool mayBeEmpty = false; // a template with a default that the service does not need
    // Derived by completedType():
    std::vector<std::string_view> choices;
    std::vector<std::string> aliases; // other names under which it may be stored

    [[nodiscard]] bool isTemplate() const { return kind == Kind::Template || kind == Kind::LongTemplate; }
    [[nodiscard]] bool isUrl() const { return kind == Kind::Url || kind == Kind::UrlTemplate; }
};

[[nodiscard]] IntegrationOption requiredOption(IntegrationOption option);
[[nodiscard]] IntegrationOption secretOption(IntegrationOption option);
[[nodiscard]] IntegrationOption omissibleOption(IntegrationOption option);

/// The name of a setting in another program, and ours if that differs.
struct ForeignName
{
    std::string_view theirs, ours = theirs;
};

/// How the receivers of an alertmanager.yml become integrations of a type.
struct ReceiverImport
{
    using Texts = QMap<QString, QString>; // by setting name

    std::vector<std::string_view> kinds; // Alertmanager's names, without `_configs`
    std::vector<ForeignName> settings; // besides those that have the name of an option
    bool sendResolved = true; // the default of send_resolved
    Result<void> (*adapt)(Texts &) = nullptr; // for settings whose meaning differs
};

/// Which receipt of an earlier notification of the group an attempt needs.
enum class EarlierReceipt { None, UnlessReminder, Always };

/// Everything that differs between integration types. Each type has its descriptor in one file of integrations/types.
struct IntegrationType
{
    /// Null means that the type has no such behaviour.
    template<class T>
    using OfSettings = T (*)(const IntegrationSettings &);
    using Escape = std::string (*)(std::string_view);
    enum class Transport { Http, Socket, Mail, None };

    std::string_view type, name;
    UserText description;
    Transport transport = Transport::Http;

    // Settings
    std::vector<IntegrationOption> options; // completedType() adds those of the transport and of delivery
    std::vector<ForeignName> aliases; // further names of options
    bool acceptsImportedNames = false; // as aliases
    std::vector<std::string_view> toleratedSettings; // not options, but no reason for a warning
    bool hasSecretInPath = false, hasSecretInBody = false; // of its requests
    Result<void> (*check)(const IntegrationSettings &, bool isChanged) = nullptr; // an error refuses a save
    OfSettings<UserText> problem = nullptr; // why it cannot send, apart from missing options and invalid URLs
    OfSettings<UserText> warning = nullptr;

    // Texts
    std::string_view titleOption, messageOption; // settings for the payload's `title` and `message`; empty: the built-in text
    qsizetype maxLength = 0; // of the message, in UTF-16 units; 0: no limit
    std::size_t maxBytes = 0; // the same in bytes
    bool (*isTooLong)(const IntegrationSettings &, std::string_view message) = nullptr; // for a limit that depends on the settings
    OfSettings<Escape> escape = nullptr; // for the output of built-in templates
    OfSettings<bool> escapesValues = nullptr; // also for the values that a user's template inserts
    bool allowsEmptyTexts = false; // otherwise the default replaces a text that is empty
    OfSettings<bool> uploadsImage = nullptr; // the service receives the image rather than its URL

    // Delivery
    bool mayRepeat = true; // the service has no key for dropping duplicates
    bool hasIncidents = false; // see IncidentKeys
    bool sendsAlertmanagerGroupKey = false;
    bool opensIncidentsByGroupKey = false;
    OfSettings<bool> hasAlertmanagerFormat = nullptr; // its group key, order of alerts and common labels
    bool isAlertmanager = false; // a cluster that needs firing alerts resent, and notifies by itself
    OfSettings<EarlierReceipt> earlierReceipt = nullptr;
    OfSettings<std::string> exclusiveKey = nullptr; // unless it is empty, the cluster makes one attempt with this key at a time
    std::vector<EgressRequest> (*requests)(const OutgoingNotification &) = nullptr;
    void (*readResponse)(const ServiceResponse &, SendOutcome &) = nullptr; // corrects the outcome that follows from the status

    // Other formats
    ReceiverImport import;
    /// The irregular names of the type and its settings. An empty one means that the provider lacks it; such a setting goes into
    /// `settings`.
    std::map<std::string_view, std::string_view> terraformNames;
    std::string_view terraformRequires; // an attribute that only the provider needs; it is exported empty

    [[nodiscard]] bool isDeliverable() const { return transport != Transport::None; }
    /// Whether only the group that has notified an alert can close what the service has opened for it.
    [[nodiscard]] bool holdsIncidents() const { return hasIncidents || opensIncidentsByGroupKey; }
    [[nodiscard]] bool isMail() const { return transport == Transport::Mail; }
    /// By name or alias. Null if there is none.
    [[nodiscard]] const IntegrationOption *option(std::string_view optionName) const;
    /// Whether @p settingName is an object that holds options, such as `hmacConfig`.
    [[nodiscard]] bool isGroup(std::string_view settingName) const;
    /// An unknown setting whose name looks like a credential is a secret.
    [[nodiscard]] bool isSecret(std::string_view settingName) const;
    [[nodiscard]] bool isKnownSetting(std::string_view settingName) const;
    /// Our setting names by Alertmanager's paths.
    [[nodiscard]] ReceiverImport::Texts importedNames() const;
};

inline constexpr char incidentKeySetting[] = "incidentKey";
inline constexpr std::string_view defaultTitleTemplate = R"({{ template "default.title" . }})";
inline constexpr std::string_view defaultMessageTemplate = R"({{ template "default.message" . }})";

/// Adds the common options to @p descriptor, and derives the remaining fields of each option.
[[nodiscard]] IntegrationType completedType(IntegrationType descriptor);
/// Whether all types have this setting.
[[nodiscard]] bool isDeliverySetting(std::string_view name);
/// All types that can be stored, by name. Defined in integrations/types/list.cpp.
[[nodiscard]] const std::vector<IntegrationType> &integrationTypes();
/// Null if there is no such type.
[[nodiscard]] const IntegrationType *findIntegrationType(std::string_view type);
/// Returns a type without options if there is no such type.
[[nodiscard]] const IntegrationType &integrationTypeOf(std::string_view type);
/// Whether the setting selects or configures a proxy.
[[nodiscard]] bool isProxySetting(std::string_view name);

} // namespace mdash
