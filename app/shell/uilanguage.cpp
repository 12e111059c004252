#include "shell/uilanguage.h"

#include "shell/preferences.h"

#include <QCoreApplication>
#include <QLibraryInfo>
#include <QLocale>
#include <QStandardPaths>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// Reads the file directly, because Preferences needs the language to translate its own texts.
QString savedLanguage()
{
    const QString folder = QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation);
    return QSettings(Preferences::fileIn(folder), QSettings::IniFormat).value(u"language"_s).toString();
}

} // namespace

UiLanguage::UiLanguage(const QString &requested) : m_language(QStringList{requested, savedLanguage()} + QLocale::system().uiLanguages())
{
    if (m_qtTexts.load(QLocale(m_language.tag()), u"qtbase"_s, u"_"_s, QLibraryInfo::path(QLibraryInfo::TranslationsPath)))
        QCoreApplication::installTranslator(&m_qtTexts);
    QCoreApplication::installTranslator(&m_language.translator());
    const QLocale chosen(m_language.tag());
    const QLocale::Language desktop = m_localeBefore.language() == QLocale::C ? QLocale::English : m_localeBefore.language();
    if (chosen.language() != desktop) // otherwise keep the desktop's regional variant, such as Swiss German
        QLocale::setDefault(chosen);
}

} // namespace mdash::console
