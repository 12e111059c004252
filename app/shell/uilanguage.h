#pragma once

#include "languages/language.h"

#include <QLocale>

namespace mdash::console {

/// While this object exists, application and Qt texts are translated into one language, and numbers and dates use its locale.
class UiLanguage
{
public:
    /// Uses @p requested, else the saved language, else the desktop's.
    explicit UiLanguage(const QString &requested);
    ~UiLanguage() { QLocale::setDefault(m_localeBefore); }

private:
    Language m_language;
    QTranslator m_qtTexts;
    QLocale m_localeBefore;
};

} // namespace mdash::console
