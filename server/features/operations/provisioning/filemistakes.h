#pragma once

#include "platform/yaml/yamlvalue.h"

namespace mdash {

/// Error::messageId of a mistake that would break something that works. `check-config --strict` fails on it.
inline constexpr QLatin1StringView harmfulMistake{"provisioning.harmfulMistake"};

enum class NeededVariables { InSecretsAndAddresses, All };
/// Fails with InvalidInput if a variable that @p item needs is not set.
[[nodiscard]] Result<void> requireVariables(const YamlValue &item, NeededVariables needed = NeededVariables::InSecretsAndAddresses);

/// Where an entry of a provisioning file stands, and whether it can be trusted.
struct EntryOrigin
{
    QString path;
    UserText place; // file, field and line
    UserText doubt; // a misspelt key or an unset variable. Such an entry can create an object, but not change one

    /// Call after reading @p item. Looks down to @p levels below it.
    [[nodiscard]] static EntryOrigin of(const QString &path, const YamlValue &item, int levels = 128);
    /// Call before the entry changes a stored object.
    [[nodiscard]] Result<void> requireNoDoubt() const;
    [[nodiscard]] UserText notApplied(const UserText &what, const Error &error) const;
};

} // namespace mdash
