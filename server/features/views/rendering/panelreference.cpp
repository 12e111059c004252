#include "features/views/rendering/panelreference.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::optional<PanelReference> PanelReference::parse(const QString &text)
{
    static const QRegularExpression form(uR"(^(?:(.*\$)?panel-)?(\d{1,15})(?:(?:-clone)?-(\d{1,6}))?$)"_s);
    const auto parts = form.match(text);
    if (!parts.hasMatch())
        return std::nullopt;
    return PanelReference{parts.captured(2).toLongLong(), parts.captured(3).toInt(),
                          parts.hasCaptured(1) ? std::optional(parts.captured(1).toStdString()) : std::nullopt};
}

} // namespace mdash
