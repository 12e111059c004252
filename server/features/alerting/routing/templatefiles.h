#pragma once

#include "features/alerting/routing/notificationdocument.h"
#include "features/alerting/templates/templatelibrary.h"

namespace mdash {

[[nodiscard]] inline TemplateLibrary::Files templateFilesOf(const NotificationDocument &document)
{
    TemplateLibrary::Files files;
    for (const NotificationTemplate &each : document.templates)
        files.emplace_back(each.name, each.text);
    return files;
}

} // namespace mdash
