#pragma once

#include "features/signin/settings/signinconfiguration.h"

namespace mdash {

inline constexpr std::string_view noLdapServers = R"({"servers":[]})";

/// JSON text by the key's name in the configuration file.
using SsoFields = std::map<std::string, std::string>;

/// Reads `settings` of a request, with keys in camel case or as in the file. Fails with InvalidInput for a value of the wrong type, and for
/// an unknown key unless it is empty or false: Terraform sends the keys of all providers.
[[nodiscard]] Result<SsoFields> readSsoFields(const JsonValue &settings, const std::vector<SettingKey> &keys, MethodKind kind);
[[nodiscard]] Result<JsonDocument> ssoDocumentOf(const SsoFields &fields);

/// Writes `{id, provider, settings, source}` with masked secrets.
void writeSsoSettings(JsonWriter &json, const Settings &file, const QString &provider, const StoredMethods &stored);

} // namespace mdash
