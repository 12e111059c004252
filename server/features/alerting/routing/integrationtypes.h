#pragma once

#include "base/usertext.h"

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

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
    };

    std::string name;
    bool isRequired = false;
    bool isSecret = false;
    Kind kind = Kind::Text;
    UserText label;
    std::string_view standard; // the default value
    UserText description;
    std::vector<std::string_view> choices;

    [[nodiscard]] bool isTemplate() const { return kind == Kind::Template || kind == Kind::LongTemplate; }
    [[nodiscard]] bool isUrl() const { return kind == Kind::Url || kind == Kind::UrlTemplate; }
};

/// An integration type that contact points can use, such as e-mail or webhook.
struct IntegrationType
{
    std::string_view type, name;
    UserText description;
    std::vector<IntegrationOption> options;
    bool isDeliverable = false; // false: it can only be stored
    bool mayRepeat = true; // the service has no key for dropping duplicates
    std::string_view titleOption, messageOption; // settings for the payload's `title` and `message`; empty: the built-in text

    /// Null if there is none of that name.
    [[nodiscard]] const IntegrationOption *option(std::string_view optionName) const;
    /// Whether @p settingName is an object that holds options, such as `hmacConfig`.
    [[nodiscard]] bool isGroup(std::string_view settingName) const;
    /// For a type that is only stored, every setting whose name looks like a credential is a secret.
    [[nodiscard]] bool isSecret(std::string_view settingName) const;
};

inline constexpr std::string_view defaultTitleTemplate = R"({{ template "default.title" . }})";
inline constexpr std::string_view defaultMessageTemplate = R"({{ template "default.message" . }})";

/// All types that can be stored, by name.
[[nodiscard]] const std::vector<IntegrationType> &integrationTypes();
/// Null if there is no such type.
[[nodiscard]] const IntegrationType *findIntegrationType(std::string_view type);
/// Returns a type without options if there is no such type.
[[nodiscard]] const IntegrationType &integrationTypeOf(std::string_view type);
/// Whether the setting selects or configures a proxy.
[[nodiscard]] bool isProxySetting(std::string_view name);

} // namespace mdash
