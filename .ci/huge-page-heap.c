// A library that .ci/run preloads on Linux, so that Node keeps its JavaScript heap in huge pages. It affects only the speed.
//
// V8 maps each 256 KiB page of its heap at a random address. A test process has thousands of them, and Linux cannot join scattered
// pages into huge ones. The process then loses time on page faults and on translating addresses, which are slow in a virtual machine.
// Node has no flag for this, so this library replaces `mmap` and `munmap`, and hands V8 its pages from one region.
//
// Requests for other memory, and all requests of other programs, go to the kernel unchanged. A process keeps the pages that V8 has
// freed, so it never gives that memory back before it ends.
//
// The library assumes that only V8 makes the request of `asks_for_heap_page`, and that V8 uses only the first 256 KiB of the result.
// After an upgrade of Node, run it in strace without this library, and check that each such mapping is followed by a `munmap` of the rest.
#define _GNU_SOURCE
#include <errno.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

static const size_t HEAP_PAGE_BYTES = 256 * 1024;
static const size_t HUGE_PAGE_BYTES = 2 * 1024 * 1024;
// This is only address space. A heap that outgrows it gets its further pages from the kernel.
static const size_t REGION_BYTES = 16ULL * 1024 * 1024 * 1024;

// A freed page holds the link to the one that was freed before it.
struct free_page {
  struct free_page *next;
};

// The worker threads of Node share the region. The lock guards all changes of these variables.
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static char *_Atomic region;
static size_t used_bytes;
static struct free_page *free_pages;

static void *kernel_mmap(void *hint, size_t length, int protection, int flags, int file, off_t offset) {
  return (void *)syscall(SYS_mmap, hint, length, protection, flags, file, offset);
}

// V8 wants a page that is aligned to its size. It asks for enough to contain one wherever the mapping starts, and unmaps the rest.
// Only V8 suggests an address in `hint`. Other parts of Node pass NULL.
static bool asks_for_heap_page(const void *hint, size_t length, int protection, int flags) {
  size_t padded_bytes = 2 * HEAP_PAGE_BYTES - (size_t)getpagesize();
  bool is_plain_memory = protection == (PROT_READ | PROT_WRITE) && flags == (MAP_PRIVATE | MAP_ANONYMOUS);
  return hint && length == padded_bytes && is_plain_memory && strcmp(program_invocation_short_name, "node") == 0;
}

static char *reserve_region(void) {
  int flags = MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE;
  void *mapped = kernel_mmap(NULL, REGION_BYTES + HUGE_PAGE_BYTES, PROT_READ | PROT_WRITE, flags, -1, 0);
  if (mapped == MAP_FAILED) return NULL;
  char *aligned = (char *)mapped + HUGE_PAGE_BYTES - (uintptr_t)mapped % HUGE_PAGE_BYTES;
  madvise(aligned, REGION_BYTES, MADV_HUGEPAGE);
  // V8 sets MADV_DONTFORK on each page. Linux splits a mapping where its flags differ, and the parts would be too small for huge pages.
  madvise(aligned, REGION_BYTES, MADV_DONTFORK);
  return aligned;
}

// Returns a page that is filled with zeros, or NULL if there is none.
static void *take_page(void) {
  void *page = NULL;
  pthread_mutex_lock(&lock);
  if (!region) region = reserve_region();
  if (free_pages) {
    page = free_pages;
    free_pages = free_pages->next;
    memset(page, 0, HEAP_PAGE_BYTES);
  } else if (region && used_bytes + HEAP_PAGE_BYTES < REGION_BYTES) {
    // The last page stays unused, so that the padding after every page lies inside the region.
    page = region + used_bytes;
    used_bytes += HEAP_PAGE_BYTES;
  }
  pthread_mutex_unlock(&lock);
  return page;
}

static void keep_for_reuse(struct free_page *page) {
  // V8 makes some pages read-only, such as those of its built-in constants.
  if (mprotect(page, HEAP_PAGE_BYTES, PROT_READ | PROT_WRITE) != 0) return;
  pthread_mutex_lock(&lock);
  page->next = free_pages;
  free_pages = page;
  pthread_mutex_unlock(&lock);
}

void *mmap(void *hint, size_t length, int protection, int flags, int file, off_t offset) {
  void *page = asks_for_heap_page(hint, length, protection, flags) ? take_page() : NULL;
  return page ? page : kernel_mmap(hint, length, protection, flags, file, offset);
}

// Programs that are compiled for large files call `mmap` by this name.
void *mmap64(void *hint, size_t length, int protection, int flags, int file, off64_t offset) {
  return mmap(hint, length, protection, flags, file, offset);
}

int munmap(void *start, size_t length) {
  bool is_in_region = region && (uintptr_t)start - (uintptr_t)region < REGION_BYTES;
  if (!is_in_region) return (int)syscall(SYS_munmap, start, length);
  // V8 also unmaps the padding after a page, which here is the next page, and the unused end of a page. Both must stay mapped.
  // A page whose end was unmapped is freed with a smaller length, and is never reused.
  if (length == HEAP_PAGE_BYTES) keep_for_reuse(start);
  return 0;
}
