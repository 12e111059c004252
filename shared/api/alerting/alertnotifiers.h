#pragma once

#include "api/codec/described.h"

#include <QString>

#include <optional>

// GET /api/alert-notifiers: the integration types and their settings.
namespace mdash {

struct NotifierChoice
{
    QString value;
};
template<>
inline constexpr auto members<NotifierChoice> = MemberList{member("value", &NotifierChoice::value)};

struct NotifierOption
{
    std::string name; // `a.b` is the field b of the setting a
    QString element; // input, textarea, checkbox or select
    UserText label, description;
    QString standard;
    std::optional<std::vector<NotifierChoice>> choices;
    bool isRequired = false, isSecret = false;
};
template<>
inline constexpr auto members<NotifierOption> =
    MemberList{member("propertyName", &NotifierOption::name),    member("element", &NotifierOption::element),
               member("label", &NotifierOption::label),          sparse("description", &NotifierOption::description),
               sparse("placeholder", &NotifierOption::standard), nullable("selectOptions", &NotifierOption::choices),
               sparse("required", &NotifierOption::isRequired),  sparse("secure", &NotifierOption::isSecret)};

struct ListedNotifier
{
    QString type, name;
    UserText description;
    std::vector<NotifierOption> options;
};
template<>
inline constexpr auto members<ListedNotifier> =
    MemberList{member("type", &ListedNotifier::type), member("name", &ListedNotifier::name),
               sparse("description", &ListedNotifier::description), member("options", &ListedNotifier::options)};

} // namespace mdash
