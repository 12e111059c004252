#pragma once

#include "features/alerting/states/alertinstance.h"

#include <QDataStream>
#include <QIODevice>

// The binary format of the journals' records. Released records depend on it.

namespace mdash {

/// Specialise it with `static void visit(auto &value, auto &stream)`, which passes the fields to `stream.all()`. The outermost type also
/// needs a `format` number.
template<class T>
struct FieldsOf;

class FieldWriter
{
public:
    explicit FieldWriter(QByteArray &bytes) : m_stream(&bytes, QDataStream::WriteOnly) { m_stream.setVersion(QDataStream::Qt_6_0); }
    void all(const auto &...fields) { (write(fields), ...); }
    [[nodiscard]] static bool hasMore() { return true; }

private:
    template<class T>
    void write(const T &value)
    {
        if constexpr (requires { sizeof(FieldsOf<T>); })
            FieldsOf<T>::visit(value, *this);
        else if constexpr (requires { T::fromBytes(value.bytes()); })
            m_stream << value.bytes();
        else
            m_stream << value;
    }
    void write(const std::string &text) { m_stream << QByteArray::fromStdString(text); }
    void write(TimePoint time) { m_stream << epochMillisOf(time); }
    void write(const std::optional<TimePoint> &time) { write(time.value_or(TimePoint())); }
    void write(AlertState state) { m_stream << nameOf(state); }
    void write(const Labels &labels) { write(writeLabels(labels)); }
    template<class T>
    void write(const std::optional<T> &value)
    {
        m_stream << value.has_value();
        if (value)
            write(*value);
    }
    template<class T>
    void write(const std::vector<T> &values)
    {
        m_stream << static_cast<qint64>(values.size());
        for (const T &each : values)
            write(each);
    }

    QDataStream m_stream;
};

class FieldReader
{
public:
    explicit FieldReader(const QByteArray &bytes) : m_stream(bytes) { m_stream.setVersion(QDataStream::Qt_6_0); }
    void all(auto &...fields) { (read(fields), ...); }
    /// For fields that were added to the end of a format.
    [[nodiscard]] bool hasMore() const { return !m_stream.atEnd(); }
    [[nodiscard]] bool isValid() const { return m_stream.status() == QDataStream::Ok; }
    template<class T>
    T next()
    {
        T value{};
        read(value);
        return value;
    }

private:
    template<class T>
    void read(T &value)
    {
        if constexpr (requires { sizeof(FieldsOf<T>); })
            FieldsOf<T>::visit(value, *this);
        else if constexpr (requires { T::fromBytes(value.bytes()); })
            value = T::fromBytes(next<QByteArray>());
        else
            m_stream >> value;
    }
    void read(std::string &text) { text = next<QByteArray>().toStdString(); }
    void read(TimePoint &time) { time = fromEpochMillis(next<qint64>()); }
    void read(std::optional<TimePoint> &time)
    {
        if (const auto stored = next<TimePoint>(); stored != TimePoint())
            time = stored;
    }
    void read(AlertState &state) { state = alertStateOf(next<QString>()); }
    void read(Labels &labels) { labels = readLabels(next<std::string>()); }
    template<class T>
    void read(std::optional<T> &value)
    {
        if (next<bool>())
            value = next<T>();
    }
    template<class T>
    void read(std::vector<T> &values)
    {
        for (auto left = next<qint64>(); left > 0 && isValid(); --left)
            read(values.emplace_back());
    }

    QDataStream m_stream;
};

template<class T>
[[nodiscard]] QByteArray bytesOfFields(const T &value)
{
    QByteArray bytes;
    FieldWriter(bytes).all(FieldsOf<T>::format, value);
    return bytes;
}

/// Nullopt if @p bytes are damaged or have another format.
template<class T>
[[nodiscard]] std::optional<T> fieldsFromBytes(const QByteArray &bytes)
{
    FieldReader reader(bytes);
    if (reader.next<int>() != FieldsOf<T>::format)
        return std::nullopt;
    T value = reader.next<T>();
    return reader.isValid() ? std::optional(std::move(value)) : std::nullopt;
}

} // namespace mdash
