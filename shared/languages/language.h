#pragma once

#include <QStringList>
#include <QTranslator>

#include <memory>
#include <optional>

namespace mdash {

/// One of the languages that the program was built with, and its texts. Tags are those of BCP 47: `de`, `zh-CN`.
class Language
{
public:
    /// The first of @p wanted that there is; English if there is none.
    explicit Language(const QStringList &wanted);

    /// English first.
    [[nodiscard]] static QStringList tags();
    /// The tag that serves those who want @p wanted: itself, or one of the same language and script.
    [[nodiscard]] static std::optional<QString> nearest(const QString &wanted);

    [[nodiscard]] const QString &tag() const { return m_tag; }
    /// In its own words.
    [[nodiscard]] QString name() const;
    /// @p english itself where it is not translated. lupdate finds the literals of a call.
    [[nodiscard]] QString translate(const char *context, const char *english) const;
    [[nodiscard]] QTranslator &translator() { return *m_translator; }

private:
    QString m_tag;
    std::unique_ptr<QTranslator> m_translator = std::make_unique<QTranslator>();
};

} // namespace mdash
