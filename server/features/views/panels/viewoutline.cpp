#include "features/views/panels/viewoutline.h"

#include "base/json.h"
#include "base/try.h"
#include "base/usertextjson.h"
#include "platform/work/work.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct ViewOutlineReader
{
    OnViewOutline done;
    ViewOutline outline;
    bool isComplete = false;
    Result<void> status;

    void record(std::string_view lines)
    {
        status = failureAtEndOf(lines);
        while (!lines.empty()) {
            const std::string_view line = lines.substr(0, lines.find('\n')), kind = rawMember(line, "kind");
            if (kind == R"("dashboard")")
                outline.dashboard = line;
            else if (kind == R"("annotations")")
                outline.annotations = line;
            else if (kind == R"("variable")")
                outline.variables.emplace_back(line);
            isComplete = kind == R"("end")";
            lines.remove_prefix(std::min(line.size() + 1, lines.size()));
        }
    }

    void readOn(BodyStream &view)
    {
        auto state = BodyStream::State::Open;
        for (std::string lines = view.take(state); !lines.empty(); lines = view.take(state))
            record(lines);
        if (state == BodyStream::State::Open)
            view.drained();
        else if (isComplete)
            done(outline);
        else if (!status)
            done(tl::unexpected(status.error()));
        else
            done(fail(ErrorCode::Unavailable,
                      userText("panels.nodeShuttingDown", u"This node is shutting down: send the request again."_s)));
    }
};

} // namespace

Result<void> failureAtEndOf(std::string_view lines)
{
    const std::string_view last = lines.substr(lines.rfind('\n', lines.size() - 2) + 1);
    if (!last.starts_with(R"({"kind":"error")"))
        return {};
    const JsonDocument line = TRY(JsonDocument::parse(last));
    const QString id = line.root()["messageId"].text();
    return fail(id == workFailed ? ErrorCode::Internal : ErrorCode::Unprocessable, readUserText(line.root(), "message"), id);
}

void readViewOutline(const std::shared_ptr<BodyStream> &view, std::function<void(std::function<void()>)> post, OnViewOutline done)
{
    const auto reader = std::make_shared<ViewOutlineReader>();
    reader->done = std::move(done);
    view->attach(Work::current().bind([reader, weak = std::weak_ptr(view), post = std::move(post)] {
        post([reader, stream = weak.lock()] { reader->readOn(*stream); }); // the code that wakes the reader keeps the stream alive
    }));
    reader->readOn(*view);
}

} // namespace mdash
