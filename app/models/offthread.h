#pragma once

#include <QCoreApplication>
#include <QPointer>
#include <QThreadPool>

#include <memory>

namespace mdash::console {

/// Runs @p work on a worker thread, then calls @p done with the result on the main thread, unless @p context has been destroyed.
template<class Work, class Done>
void offThread(QObject *context, Work work, Done done)
{
    QThreadPool::globalInstance()->start([guard = QPointer<QObject>(context), work = std::move(work), done = std::move(done)] {
        const auto result = std::make_shared<decltype(work())>(work());
        const auto deliver = [guard, done, result] {
            if (guard)
                done(std::move(*result));
        };
        if (QCoreApplication *program = QCoreApplication::instance())
            QMetaObject::invokeMethod(program, deliver, Qt::QueuedConnection);
    });
}

} // namespace mdash::console
