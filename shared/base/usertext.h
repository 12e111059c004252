#pragma once

#include <QList>
#include <QString>
#include <QStringList>

#include <concepts>
#include <memory>
#include <string_view>

namespace mdash {

class UserText;
using UserTextList = QList<UserText>;

/// The types that `+` and `+=` accept besides UserText.
template<class T>
concept TextPiece = std::convertible_to<const T &, QString> || std::convertible_to<const T &, QStringView> || std::same_as<T, char16_t> ||
                    std::same_as<T, QLatin1Char>;

/// An English text for users, with a stable id and arguments by which clients translate it. Create one with userText().
///
/// It is a QString and compares as one. A copy to a QString drops the id, and so does `condition ? aUserText : aQString`. A text without an
/// id is shown as it is.
class UserText : public QString
{
public:
    /// The id of a text that is the concatenation of its arguments.
    static constexpr char joinId[] = "text.join";
    /// Limits on nesting and on the number of arguments at all levels. An argument that would exceed one is kept in English only.
    static constexpr int maxDepth = 8;
    static constexpr qsizetype maxArguments = 256;

    UserText() = default;
    template<class T>
        requires(std::convertible_to<T, QString> && !std::same_as<std::remove_cvref_t<T>, UserText>)
    UserText(T &&english) // NOLINT(google-explicit-constructor, bugprone-forwarding-reference-overload)
        : QString(std::forward<T>(english))
    {}
    /// For a text that was received with its id. An empty @p id gives a plain text.
    UserText(QString english, QByteArray id, UserTextList arguments);

    /// Empty for a plain text, and after the English was modified other than by `+=`.
    [[nodiscard]] QString id() const;
    [[nodiscard]] bool hasId() const;
    /// Empty without an id. An argument without an id is a value, which is never translated.
    [[nodiscard]] UserTextList arguments() const;
    [[nodiscard]] const QString &english() const { return *this; }

    /// An argument of userText() as text. Narrow strings are UTF-8; numbers are formatted as by QString::arg().
    template<class T>
    [[nodiscard]] static UserText from(const T &value)
    {
        if constexpr (std::convertible_to<const T &, QString>)
            return value;
        else if constexpr (std::same_as<T, char16_t> || std::same_as<T, QLatin1Char>)
            return QString(QChar(value));
        else if constexpr (std::same_as<T, char>)
            return QString(QLatin1Char(value));
        else if constexpr (std::is_arithmetic_v<T>)
            return QString::number(value);
        else if constexpr (std::convertible_to<const T &, QStringView>)
            return QStringView(value).toString();
        else if constexpr (std::convertible_to<const T &, std::string_view>)
            return QString::fromUtf8(QByteArrayView(std::string_view(value)));
        else
            return QString::fromUtf8(value);
    }

    template<TextPiece T>
    UserText &operator+=(const T &tail)
    {
        appendText(from(tail));
        return *this;
    }
    template<TextPiece A, TextPiece B>
        requires(std::same_as<A, UserText> || std::same_as<B, UserText>)
    friend UserText operator+(const A &head, const B &tail)
    {
        UserText sum = from(head);
        sum += tail;
        return sum;
    }
    /// Newer versions of Qt have an operator for a temporary QString, which would match as well as the one above.
    template<std::same_as<UserText> T>
    friend UserText operator+(QString &&head, const T &tail)
    {
        UserText sum = std::move(head);
        sum += tail;
        return sum;
    }

private:
    struct Source;
    void appendText(const UserText &tail);

    std::shared_ptr<const Source> m_source;
};

/// @p pattern with %1 to %9 replaced in one pass, so that an argument which contains "%2" stays as it is.
[[nodiscard]] QString fillPattern(const QString &pattern, const UserTextList &arguments);

/// userText() with its arguments in a list.
[[nodiscard]] UserText userTextFromList(const char *id, const QString &pattern, UserTextList arguments);

/// `userText("silences.notFound", u"silence %1 not found"_s, id)`
///
/// @p id and @p pattern must be literals: translations/ extracts them from the source. An id has one pattern, and never changes.
template<class... Arguments>
[[nodiscard]] UserText userText(const char *id, const QString &pattern, const Arguments &...arguments)
{
    static_assert(sizeof...(Arguments) <= 9);
    return userTextFromList(id, pattern, UserTextList{UserText::from(arguments)...});
}

/// Like QStringList::join(), but keeps the ids.
[[nodiscard]] UserText joinTexts(const UserTextList &texts, const UserText &separator);

[[nodiscard]] QStringList englishOf(const UserTextList &texts);
[[nodiscard]] UserTextList plainTexts(const QStringList &texts);

} // namespace mdash
