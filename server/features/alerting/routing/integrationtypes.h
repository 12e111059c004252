#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// One setting of a kind of integration. The name `a.b` means the member b of the setting a.
struct IntegrationOption
{
    enum class Kind {
        Text,
        Lines,
        Address,
        AddressTemplate, // expanded at each attempt, since it may hold secrets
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
    std::string_view label;
    std::string_view standard; // holds where nothing is set
    std::string_view description;
    std::vector<std::string_view> choices;

    [[nodiscard]] bool isTemplate() const { return kind == Kind::Template || kind == Kind::LongTemplate; }
    [[nodiscard]] bool isAddress() const { return kind == Kind::Address || kind == Kind::AddressTemplate; }
};

/// A kind of integration that contact points may have: how messages reach people.
struct IntegrationType
{
    std::string_view type, name, description;
    std::vector<IntegrationOption> options;
    bool isDeliverable = false; // else it is only stored
    bool mayRepeat = true; // the service knows no key by which it drops a second copy
    std::string_view titleOption, messageOption; // give `title` and `message` of a payload; empty: the built-in text does

    /// Null if there is none of that name.
    [[nodiscard]] const IntegrationOption *option(std::string_view optionName) const;
    /// Whether @p settingName is an object that holds options, such as `hmacConfig`.
    [[nodiscard]] bool isGroup(std::string_view settingName) const;
    /// Of a type that is only stored, every setting that is named like a credential is a secret.
    [[nodiscard]] bool isSecret(std::string_view settingName) const;
};

inline constexpr std::string_view defaultTitleTemplate = R"({{ template "default.title" . }})";
inline constexpr std::string_view defaultMessageTemplate = R"({{ template "default.message" . }})";

/// Each kind that can be stored, by name.
[[nodiscard]] const std::vector<IntegrationType> &integrationTypes();
/// Null if there is no such kind.
[[nodiscard]] const IntegrationType *findIntegrationType(std::string_view type);
/// Without options if there is no such kind.
[[nodiscard]] const IntegrationType &integrationTypeOf(std::string_view type);
/// Whether the setting says which proxy is used, or how.
[[nodiscard]] bool isProxySetting(std::string_view name);

} // namespace mdash
