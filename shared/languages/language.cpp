#include "languages/language.h"

#include <QDir>
#include <QLocale>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString sourceTag = u"en"_s;
const QString catalogueFolder = u":/languages"_s;

QString firstKnown(const QStringList &wanted)
{
    for (const QString &each : wanted) {
        if (const auto tag = Language::nearest(each))
            return *tag;
    }
    return sourceTag;
}

} // namespace

Language::Language(const QStringList &wanted) : m_tag(firstKnown(wanted))
{
    if (m_tag != sourceTag && !m_translator->load(QString(m_tag).replace(u'-', u'_'), catalogueFolder))
        m_tag = sourceTag;
}

QStringList Language::tags()
{
    QStringList all{sourceTag};
    for (const QFileInfo &file : QDir(catalogueFolder).entryInfoList(QDir::Files, QDir::Name))
        all.append(file.baseName().replace(u'_', u'-'));
    return all;
}

std::optional<QString> Language::nearest(const QString &wanted)
{
    const QStringList all = tags();
    if (all.contains(wanted))
        return wanted;
    const QLocale locale(wanted);
    for (const QString &tag : all) {
        if (const QLocale known(tag); known.language() == locale.language() && known.script() == locale.script())
            return tag;
    }
    return std::nullopt;
}

QString Language::name() const
{
    //: not the word for English, but the name of this file's language in its own words
    return translate("Language", "English");
}

QString Language::translate(const char *context, const char *english) const
{
    const QString text = m_translator->translate(context, english);
    return text.isEmpty() ? QString::fromUtf8(english) : text;
}

} // namespace mdash
