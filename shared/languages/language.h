#pragma once

#include <QStringList>
#include <QTranslator>

#include <memory>
#include <optional>

namespace mdash {

/// One of the languages that are built into the program, with its translations. Tags follow BCP 47: `de`, `zh-CN`.
class Language
{
public:
    /// Selects the first available language of @p wanted, or English if none is available.
    explicit Language(const QStringList &wanted);

    /// The available tags, English first.
    [[nodiscard]] static QStringList tags();
    /// Returns the best available tag for @p wanted: the same tag, or one with the same language and script.
    [[nodiscard]] static std::optional<QString> nearest(const QString &wanted);

    [[nodiscard]] const QString &tag() const { return m_tag; }
    /// The language's native name.
    [[nodiscard]] QString name() const;
    /// Returns @p english if there is no translation. lupdate extracts the literal arguments of each call.
    [[nodiscard]] QString translate(const char *context, const char *english) const;
    [[nodiscard]] QTranslator &translator() { return *m_translator; }

private:
    QString m_tag;
    std::unique_ptr<QTranslator> m_translator = std::make_unique<QTranslator>();
};

} // namespace mdash
