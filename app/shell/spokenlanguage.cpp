#include "shell/spokenlanguage.h"

#include <QCoreApplication>
#include <QLibraryInfo>
#include <QLocale>
#include <QSettings>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

const QString languageKey = u"language"_s;

QSettings consoleSettings()
{
    return QSettings(QSettings::IniFormat, QSettings::UserScope, QCoreApplication::applicationName(), u"console"_s);
}

} // namespace

SpokenLanguage::SpokenLanguage(const QString &asked) : m_language(QStringList{asked, kept()} + QLocale::system().uiLanguages())
{
    if (m_qtTexts.load(QLocale(m_language.tag()), u"qtbase"_s, u"_"_s, QLibraryInfo::path(QLibraryInfo::TranslationsPath)))
        QCoreApplication::installTranslator(&m_qtTexts);
    QCoreApplication::installTranslator(&m_language.translator());
}

QString SpokenLanguage::kept()
{
    return consoleSettings().value(languageKey).toString();
}

void SpokenLanguage::keep(const QString &tag)
{
    consoleSettings().setValue(languageKey, tag);
}

} // namespace mdash::console
