#include "api/codec/describedjson.h"
#include "features/views/rendering/framedsocket.h"
#include "renderer/files.h"

#include <QGuiApplication>

#include <cstdio>
#include <sys/resource.h>
#include <unistd.h>

using namespace mdash;

int main(int argc, char *argv[])
{
    if (argc > 1 || isatty(STDIN_FILENO)) {
        std::puts("Renders images and PDFs. It is started by metrics-dashboard-server and has no options.");
        return 0;
    }
    constexpr rlimit memory{2UL << 30, 2UL << 30};
    constexpr unsigned maxRenderTime = 300; // s; in case the node is killed meanwhile
    setrlimit(RLIMIT_AS, &memory);
    setpriority(PRIO_PROCESS, 0, 5);
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QGuiApplication application(argc, argv);

    const FramedSocket node{STDIN_FILENO};
    for (;;) {
        const auto order = node.receive(), lines = node.receive();
        if (!order || !lines)
            return 0;
        alarm(maxRenderTime);
        const auto file = readResponse<RenderRequest>(*order).and_then(
            [&](const RenderRequest &read) { return drawing::renderFile(read, QByteArray::fromStdString(*lines)); });
        alarm(0);
        if (!node.send(file ? std::string() : std::to_string(static_cast<int>(file.error().code))) ||
            !node.send(file ? file->toStdString() : file.error().detail.toStdString()))
            return 0;
    }
}
