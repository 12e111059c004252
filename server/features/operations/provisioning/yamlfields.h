#pragma once

#include "base/commontexts.h"
#include "platform/config/spelling.h"
#include "platform/yaml/yamlvalue.h"

#include <optional>

namespace mdash {

/// Reads fields in sequence and keeps the first error, so that callers need no check after each field.
class YamlFields
{
public:
    explicit YamlFields(const YamlValue &value) : m_value(value) {}

    QString text(const char *key, const QString &fallback = {}) { return take(m_value[key].text(fallback), fallback); }
    bool boolean(const char *key, bool fallback = false) { return take(m_value[key].boolean(fallback), fallback); }
    qint64 integer(const char *key, qint64 fallback) { return take(m_value[key].integer(fallback), fallback); }
    /// As in Grafana, 0 also means the first organisation. A misspelt key must not put the item there instead of another one.
    qint64 orgId()
    {
        for (const auto &[name, value] : m_value.members()) {
            if (m_error || m_value["orgId"].exists() || !isMistyped(name, QStringLiteral("orgId")) || value.integer(1).value_or(1) <= 1)
                continue;
            m_error = Error{ErrorCode::InvalidInput, withLabel(value.field(), value.asUnread({QStringLiteral("orgId")}).text())};
        }
        const qint64 id = integer("orgId", 0);
        return id == 0 ? 1 : id;
    }
    /// Returns a mapping as JSON.
    std::string object(const char *key)
    {
        const YamlValue value = m_value[key];
        return value.exists() ? take(value.mapping().and_then([&](const auto &) { return value.json(); }), std::string()) : "{}";
    }
    std::vector<YamlValue> list(const char *key) { return take(m_value[key].list(), {}); }
    std::vector<std::pair<QString, YamlValue>> mapping(const char *key) { return take(m_value[key].mapping(), {}); }
    QString required(const char *key)
    {
        const QString value = text(key);
        if (value.isEmpty() && !m_error)
            m_error = m_value[key].failExpecting(userText("expected.string", QStringLiteral("a string"))).value();
        return value;
    }

    template<class T>
    T take(Result<T> result, T fallback)
    {
        if (result)
            return std::move(*result);
        if (!m_error)
            m_error = result.error();
        return fallback;
    }
    template<class T>
    Result<T> finish(T value)
    {
        if (m_error)
            return tl::unexpected(*m_error);
        return value;
    }

private:
    YamlValue m_value;
    std::optional<Error> m_error;
};

} // namespace mdash
