#include "platform/work/idleworker.h"

namespace mdash {

IdleWorker::IdleWorker()
    : m_executor([workers = m_workers](std::function<void()> job) {
          const auto shared = std::make_shared<std::function<void()>>(std::move(job));
          {
              const std::lock_guard lock(workers->mutex);
              if (!workers->pool || workers->pool->post([shared](Worker &) { (*shared)(); }))
                  return;
          }
          (*shared)(); // the queue is full: run it here, because a caller is waiting
      })
{}

void IdleWorker::attach(WorkerPool &workers)
{
    const std::lock_guard lock(m_workers->mutex);
    m_workers->pool = &workers;
}

void IdleWorker::detach()
{
    const std::lock_guard lock(m_workers->mutex);
    m_workers->pool = nullptr;
}

} // namespace mdash
